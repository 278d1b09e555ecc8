"""Runs a Python program in virtual time. See ../README.md."""
