/** Routes for operators: members, health, metrics, backup and recovery. */
package dchat.http.endpoint.cluster;
