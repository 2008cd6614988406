/** Tests of the packages, the container image and the Helm chart. */
package io.vedette.tests.process.packaging;
