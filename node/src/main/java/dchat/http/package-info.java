/**
 * The HTTP front end: listens, limits connections and requests, and joins the routes. Start with
 * {@link dchat.http.HttpServer} and {@link dchat.http.Routes}; to find the handler of a path,
 * search the sources for that path.
 */
package dchat.http;
