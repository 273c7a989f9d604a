/** Copies all tables, for other replicas and for backups. {@code SnapshotRows} lists them. */
package dchat.chat.snapshot;
