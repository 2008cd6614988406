/** What the page for people shows of a database. */
package io.vedette.sentinel.dashboard;
