/** Reads backups, and writes incremental ones. The node and the terminal client both compile it. */
package dchat.backup;
