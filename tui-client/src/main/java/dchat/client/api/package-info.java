/**
 * The client's side of the HTTP API. Start with {@link dchat.client.api.ClusterClient} and {@link
 * dchat.client.api.Call}.
 *
 * <p>This package and the features, such as {@code rooms}, may use each other. Below them is {@code
 * transport}, and below that {@code common}.
 */
package dchat.client.api;
