"""What `deploy/package` puts into the packages beside the programs, and the container images that it makes of them."""
