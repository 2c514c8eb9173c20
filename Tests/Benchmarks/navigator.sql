-- A region's catalogue in Journal's tables: 600 organisations in 20 towns, 5,000 programmes, 10,000 groups and their pupils.
set search_path = journal;
select setseed(0.38);

create temporary table subject (number, title, direction, about) as values
    (0, 'Современный танец', 'arts', 'Ритм, пластика и постановка номеров к концертам'),
    (1, 'Народные танцы', 'arts', 'Хороводы, костюмы и выступления на праздниках'),
    (2, 'Шахматный кружок', 'sport', 'Дебюты, эндшпиль, задачи и турниры'),
    (3, 'Робототехника', 'technical', 'Собираем механизмы и учим роботов видеть линию'),
    (4, 'Плавание', 'sport', 'Учимся держаться на воде и плыть кролем'),
    (5, 'Рисунок и живопись', 'arts', 'Карандаш, акварель, натюрморты и пейзажи'),
    (6, 'Юный краевед', 'tourism', 'Походы, карты и рассказы старожилов'),
    (7, 'Английский язык', 'social', 'Разговоры, песни и чтение сказок'),
    (8, 'Лаборатория природы', 'science', 'Микроскоп, теплица и опыты'),
    (9, 'Театральная студия', 'arts', 'Сценическая речь и два спектакля за год'),
    (10, 'Программирование', 'technical', 'Игры, сайты и олимпиадные задачи'),
    (11, 'Футбол', 'sport', 'Техника, тактика и матчи с соседями'),
    (12, 'Гитара', 'arts', 'Аккорды, ноты и игра в ансамбле'),
    (13, 'Астрономия', 'science', 'Телескоп, созвездия и планеты'),
    (14, 'Журналистика', 'social', 'Интервью, репортажи и своя газета'),
    (15, 'Коньки и хоккей', 'sport', 'Скольжение, клюшка и командная игра'),
    (16, 'Мягкая игрушка', 'arts', 'Выкройки, швы и подарки своими руками');

create temporary table place as
select gen_random_uuid() as id, number, number % 20 as town from generate_series(0, 599) as number;

insert into directory_school (id, name, time_zone, modules, contacts, ended, epoch, version, told_at)
select id, (array['Дом творчества', 'Спортивная школа', 'Школа искусств', 'Центр'])[1 + number / 20 % 4] || ' «'
        || (array['Маяк', 'Радуга', 'Орбита', 'Исток', 'Олимп', 'Парус', 'Родник'])[1 + number % 7] || '» № ' || number,
    'Europe/Moscow', '{management}', '[]', false, 0, 1, now()
from place;

insert into organisation (id, about, address, latitude, longitude, municipality, is_open)
select id, repeat('Студии, секции и мастерские для детей всех возрастов. ', 6), 'Садовая улица, ' || 1 + number / 20,
    55.5 + town / 5 * 0.2 + random() * 0.1, 37.2 + town % 5 * 0.3 + random() * 0.2, 'Район ' || town + 1, true
from place;

insert into programme (id, organisation_id, title, direction, about, from_age, until_age, payment, price, is_published, special_needs)
select gen_random_uuid(), place.id, subject.title || ', ступень ' || 1 + n % 4, subject.direction,
    subject.about || '. Занятия ведут опытные педагоги в небольших группах. Сначала знакомимся с основами, потом каждый выбирает свою'
        || ' тему и работает над ней до весны. Материалы и оборудование выдаём на месте. Родителей приглашаем на открытые уроки,'
        || ' а в конце года дети показывают, чему научились, и получают свидетельство. Подготовка не нужна, первое занятие пробное.',
    5 + n % 9, 9 + n % 9, (array['free', 'paid', 'certificate'])[1 + n / 600 % 3], n / 600 % 3 * 720000, true, random() < 0.2
from generate_series(0, 4999) as n join place on place.number = n % 600 join subject on subject.number = n % 17;

update programme set words = (
    select to_tsvector('russian', said) || to_tsvector('simple', said)
    from regexp_replace(translate(lower(title || ' ' || about), 'ё', 'е'), '[^[:alnum:]]+', ' ', 'g') as said);

insert into programme_group (id, programme_id, title, starts_on, ends_on, places, is_open)
select gen_random_uuid(), id, 'Группа ' || number, current_date - 60, current_date + 200, 12, random() < 0.9
from programme, generate_series(1, 2) as number;

insert into programme_time (group_id, weekday, starts_at, ends_at)
select id, weekday + later, starts, starts + interval '90 minutes'
from (select id, 1 + floor(random() * 4)::integer as weekday, time '10:00' + floor(random() * 9) * interval '1 hour' as starts
      from programme_group) as g, unnest('{0, 3}'::integer[]) as later;

insert into study_group (id, school_id, kind, title, subject, told_version)
select g.id, p.organisation_id, 'supplementary', g.title, p.title, 1 from programme_group g join programme p on p.id = g.programme_id;

-- A third of the groups are full.
insert into study_group_member (group_id, person_id, from_on)
select id, gen_random_uuid(), starts_on
from (select id, starts_on, least(12, 4 + floor(random() * 12))::integer as pupils from programme_group) as g, generate_series(1, pupils);

vacuum analyze directory_school, school_words, organisation, programme, programme_group, programme_time, study_group, study_group_member;
