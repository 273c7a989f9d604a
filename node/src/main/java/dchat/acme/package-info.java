/**
 * Obtains and renews a node's public certificate with ACME (RFC 8555). Each node has its own
 * account and keys, which stay in one folder on its machine. Nothing here uses the Raft log, so it
 * works without a majority.
 */
package dchat.acme;
