-- What a transfer to an account at the Treasury names; null for other accounts.
alter table bank_details add column kbk text, add column oktmo text;
