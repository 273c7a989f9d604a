/**
 * The client's side of the HTTP API: finds the leader, follows redirects, repeats commands until
 * their outcome is known, and resumes event streams on other nodes.
 *
 * <p>Start with {@link dchat.client.api.ClusterClient}, {@link dchat.client.api.Call} and {@link
 * dchat.client.api.Outcome}. {@link dchat.client.api.transport.Delivery} shows how a request
 * reaches the leader, or any node.
 */
package dchat.client.api;
