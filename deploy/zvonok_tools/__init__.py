"""The commands of the package zvonok-tools: setup, backup, drill and restore."""
