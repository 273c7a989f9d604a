/**
 * Compares the replicas. A log entry makes every node hash its tables at that index, and each node
 * reports its hashes through the log. Start with {@link dchat.verification.Verifier}; {@link
 * dchat.verification.Comparison} decides who is right.
 */
package dchat.verification;
