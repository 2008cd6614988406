/**
 * The page that shows a database to people. Every process of a cluster serves it; what it shows
 * comes from a sentinel, which asks the nodes.
 */
package io.vedette.http.dashboard;
