spring:
  datasource:
    url: "jdbc:phenix:mem:shop"
    driver-class-name: io.phenixdb.jdbc.PhenixDriver
