-- The page on which the recipient can answer the message that this e-mail tells of; null for other e-mails.
alter table letter add column reply_path text;
-- Only in our automatic answer to a reply: the reply's Message-ID, or an empty text if it had none.
alter table letter add column in_reply_to text;
