<?xml version="1.0" encoding="UTF-8"?>
<databaseChangeLog xmlns="http://www.liquibase.org/xml/ns/dbchangelog" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://www.liquibase.org/xml/ns/dbchangelog http://www.liquibase.org/xml/ns/dbchangelog/dbchangelog-latest.xsd">
  <changeSet id="1" author="library">
    <createTable tableName="author">
      <column name="id" type="bigint" autoIncrement="true" startWith="10" incrementBy="2"><constraints primaryKey="true" primaryKeyName="author_key"/></column>
      <column name="name" type="varchar(80)"><constraints nullable="false" unique="true" uniqueConstraintName="author_name"/></column>
      <column name="born" type="date"/>
      <column name="token" type="uuid"/>
      <column name="active" type="boolean" defaultValueBoolean="true"/>
      <column name="rating" type="decimal(5,2)" defaultValueNumeric="1.5"/>
      <column name="made" type="datetime" defaultValueComputed="CURRENT_TIMESTAMP"/>
      <column name="life" type="clob"/>
      <column name="picture" type="blob"/>
      <column name="weight" type="double"/>
      <column name="embedding" type="vector(3)"/>
      <column name="user" type="int"/>
    </createTable>
    <createTable tableName="book">
      <column name="id" type="int"/>
      <column name="author" type="bigint"><constraints nullable="false" foreignKeyName="book_author" references="author(id)"/></column>
      <column name="title" type="varchar(200)"/>
    </createTable>
    <addPrimaryKey tableName="book" columnNames="id" constraintName="book_key"/>
    <createIndex tableName="book" indexName="book_title"><column name="title"/><column name="id" descending="true"/></createIndex>
    <createSequence sequenceName="ticket" startValue="100" incrementBy="5"/>
  </changeSet>
  <changeSet id="2" author="library">
    <insert tableName="author"><column name="name" value="It's Woolf"/><column name="born" valueDate="1882-01-25"/><column name="rating" valueNumeric="4.5"/></insert>
    <insert tableName="book"><column name="id" valueSequenceNext="ticket"/><column name="author" valueNumeric="10"/><column name="title" value="The Waves"/></insert>
    <update tableName="book"><column name="title" value="Waves"/><where>id = 100</where></update>
    <addColumn tableName="book"><column name="pages" type="int" defaultValueNumeric="1"/></addColumn>
    <renameColumn tableName="book" oldColumnName="pages" newColumnName="sheets" columnDataType="int"/>
    <modifyDataType tableName="book" columnName="sheets" newDataType="bigint"/>
    <addNotNullConstraint tableName="book" columnName="title" columnDataType="varchar(200)"/>
    <dropNotNullConstraint tableName="book" columnName="title" columnDataType="varchar(200)"/>
    <addDefaultValue tableName="book" columnName="title" columnDataType="varchar(200)" defaultValue="untitled"/>
    <dropDefaultValue tableName="book" columnName="title" columnDataType="varchar(200)"/>
    <addUniqueConstraint tableName="book" columnNames="author, title" constraintName="book_once"/>
    <dropUniqueConstraint tableName="book" constraintName="book_once"/>
    <renameTable oldTableName="book" newTableName="volume"/>
    <renameTable oldTableName="volume" newTableName="book"/>
    <createView viewName="titles">SELECT title, name FROM book JOIN author ON author.id = book.author</createView>
    <sql splitStatements="true">CREATE VECTOR INDEX author_embedding ON author (embedding) DISTANCE COSINE; DELETE FROM book WHERE id = 1;</sql>
    <rollback><dropView viewName="titles"/><delete tableName="book"/><delete tableName="author"/><dropColumn tableName="book" columnName="sheets"/></rollback>
  </changeSet>
  <changeSet id="3" author="library">
    <preConditions onFail="MARK_RAN"><not><tableExists tableName="book"/></not></preConditions>
    <dropTable tableName="book"/>
    <rollback/>
  </changeSet>
</databaseChangeLog>
