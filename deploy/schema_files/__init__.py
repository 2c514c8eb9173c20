"""Generates the `schema.sql` files from a migrated database: `deploy/schema`."""
