-- Release fa9bea57 ran this in the directory "database". The zip has that and the backup.
CREATE TABLE page (id INT PRIMARY KEY, body TEXT);
INSERT INTO page VALUES (1, '<table class="big"><td>an old</td> <b>chair</b></table>'), (2, 'A table in the ofﬁce'), (3, 'Running with max_retry_count');
CREATE FULLTEXT INDEX page_words ON page (body);
CHECKPOINT;
BACKUP DATABASE TO 'backup';
