"""Point-in-time recovery: the WAL archive of pgBackRest, its health, and restoring from it."""
