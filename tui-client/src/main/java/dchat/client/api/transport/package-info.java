/**
 * Finds the leader, follows redirects and retries requests; start with {@link Delivery}. Within the
 * API it uses only {@code common}, never {@code ClusterClient} or a feature.
 */
package dchat.client.api.transport;
