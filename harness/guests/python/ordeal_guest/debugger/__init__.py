"""pdb for `sim --debug`. Only the lives of the debugged node import this. See ../../README.md."""
