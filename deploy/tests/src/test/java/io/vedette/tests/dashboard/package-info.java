/** The page for people, as a browser shows it. */
package io.vedette.tests.dashboard;
