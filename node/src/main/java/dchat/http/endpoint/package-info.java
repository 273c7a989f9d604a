/**
 * One class per resource, with its routes and their handlers. {@code dchat.http.Routes} joins them.
 * Read {@code Endpoint} first, then {@code ReportEndpoints} as a short example.
 */
package dchat.http.endpoint;
