/** The restore drill, which backs up a cluster under load and restores it into another one. */
package io.vedette.drill.restore;
