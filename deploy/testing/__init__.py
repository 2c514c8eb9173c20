"""What `deploy/test` does."""
