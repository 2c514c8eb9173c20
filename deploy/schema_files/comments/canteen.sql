-- Comments on released tables of Canteen. Only `deploy/schema` applies them, to its temporary database.

comment on table menu is 'One row is a school''s menu for one day, whose meals are rows of `meal`.';
comment on table dish is 'One row is one dish of a meal on a menu, with its portion, nutrients and price.';
comment on table product is 'One row is a product that a school''s canteen sells by the piece, with its present price.';
comment on table till is 'One row is a till in a school''s canteen, which authenticates with its own key.';
comment on table sale is
    'One row is a sale to one person, at a till or as part of a class''s meal, including a sale that is pending, was refused or was '
    'undone.';
comment on table ban is 'One row is a ban on selling one product or one group of products to one child.';
comment on table meal_rate is
    'One row is the daily rate of a category of free or subsidised meals, from `from_on` until the category''s next rate begins.';
comment on table meal_entitlement is
    'One row is a pupil''s right to a category of free or subsidised meals, with the document that grants it and its term.';
comment on table month_account is
    'One row holds the totals of one person''s meal account at one school for one month, as Ledger has published them.';
comment on table class_lessons is
    'One row holds the numbers of one class''s lessons on one day, copied from Journal to find the pupils who missed the whole day.';
comment on table meal_wish is
    E'One row is an order for one meal of one person, or its cancellation, given by the class or by the family (`side`). It is for the '
    'day `from_on` alone, or is standing from that day on. Of one side''s rows that apply to a day, the latest `from_on` decides, and '
    'with equal days the row for one day does.\n\n'
    'A cancellation is a row with `is_wanted` false. It overwrites an order with the same primary key. A standing order with an earlier '
    '`from_on` keeps its row, so earlier days read as before. An overwritten order of another relative or at another school is kept in '
    '`replaced_wish`.';
