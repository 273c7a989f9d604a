/**
 * What endpoints share. Below it is a package per feature, with a class per resource. Read {@code
 * Endpoint} first, then {@code moderation.ReportEndpoints} as a short example.
 */
package dchat.http.endpoint;
