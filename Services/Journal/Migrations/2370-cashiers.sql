comment on table till_purchase is
    'From Canteen: when somebody bought or sold something at a till, which shows that he was at school. It is kept for two weeks.';
