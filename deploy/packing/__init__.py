"""What `deploy/package` puts into the packages beside the programs."""
