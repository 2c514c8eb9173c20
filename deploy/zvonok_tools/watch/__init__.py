"""zvonok-watch: what is wrong with this machine and its services."""
