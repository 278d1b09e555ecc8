"""The version check of stubs that grpcio-tools 1.63 and later generate."""

# The release of grpcio whose behaviour this package follows.
VERSION = "1.78.1"


def first_version_is_lower(version1: str, version2: str) -> bool:
    """Stubs of any version are accepted."""
    return False
