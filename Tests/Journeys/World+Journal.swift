import Foundation
import Kernel
import Postgres

extension World {
    /// A remark about the child, a note of his parents, their calendar, and whoever else a path names.
    enum OfJournal {
        static func settle(_ world: World, in database: Database) async throws -> StrangerTests.Things {
            let (remark, note, link, certificate, release) = (UUID.v7(), UUID.v7(), UUID.v7(), UUID.v7(), UUID.v7())
            try await database.execute(
                """
                insert into absence_note
                    (id, school_id, class_id, person_id, from_on, until_on, reason, words, written_by, written_at)
                values (\(note), \(world.school), \(world.ownClass), \(world.child), current_date + 1, current_date + 1, 'illness', 'Секретина',
                    \(world.mother), now())
                """)
            try await database.execute(
                """
                insert into attached_file (id, thing_id, added_by, name, size, added_at)
                values (\(certificate), \(note), \(world.mother), 'Секретина.pdf', 1, now())
                """)
            try await database.execute("insert into attached_content (file_id, content) values (\(certificate), 'x')")
            try await database.execute(
                """
                insert into lesson_release (id, person_id, subject, from_on, until_on, given_by, given_at)
                values (\(release), \(world.child), 'Физкультура', current_date, current_date + 9, \(world.mother), now())
                """)
            try await database.execute(
                """
                insert into calendar_link (id, person_id, child_id, secret_hash, created_at)
                values (\(link), \(world.mother), \(world.child), sha256('mine'), now())
                """)
            try await database.execute(
                """
                insert into remark (id, school_id, person_id, day, body, written_by, written_by_name, written_at)
                values (\(remark), \(world.school), \(world.child), current_date, 'Секретина', \(world.mother), 'Тайнова', now())
                """)
            let (lesson, absence, file, work, line) = (UUID.v7(), UUID.v7(), UUID.v7(), UUID.v7(), UUID.v7())
            try await database.execute(
                """
                insert into lesson_change (lesson_id, held_id, school_id, group_id, held_on, held_number, subject, teacher_ids, changed_by, changed_at)
                values (\(lesson), \(lesson), \(world.school), \(world.ownClass), '2026-11-20', 1, 'Алгебра', \([colleague]), \(colleague), now())
                """)
            try await database.execute(
                """
                insert into absent_teacher (id, school_id, person_id, from_on, until_on, noted_by, noted_at)
                values (\(absence), \(world.school), \(colleague), '2026-11-20', '2026-11-20', \(colleague), now())
                """)
            try await database.execute(
                """
                insert into brought_list (id, door, school_id, file_name, content, about, brought_by, brought_at)
                values (\(file), '/journal/schools/{school}/timetable-files', \(world.school), 'Секретина',
                    '{"lessons": [], "left": []}', '2026-11-20 parsed', \(colleague), now())
                """)
            try await database.execute(
                """
                insert into control_work_request (id, school_id, class_id, subject, day, number, title, reason, asked_by, asked_by_name)
                values (\(work), \(world.school), \(world.ownClass), 'Алгебра', '2026-11-20', 1, 'Секретина', 'Секретина', \(colleague), 'Тайнова')
                """)
            try await database.execute(
                """
                insert into control_work (id, school_id, class_id, subject, day, number, title, planned_by, planned_by_name, planned_at)
                values (\(work), \(world.school), \(world.ownClass), 'Алгебра', '2026-11-20', 1, 'Секретина', \(world.mother), 'Тайнова', now())
                """)
            try await database.execute(
                """
                insert into timetable_line (id, school_id, group_id, weekday, number, subject)
                values (\(line), \(world.school), \(world.ownClass), 1, 1, 'Секретина')
                """)
            let homePeriod = UUID.v7()
            try await database.execute(
                """
                insert into home_period (id, school_id, kind, first_on, last_on, pupil_id, made_by, made_at, changed_by, changed_at)
                values (\(homePeriod), \(world.school), 'remote', current_date + 300, current_date + 300, \(world.child), \(colleague),
                    now(), \(colleague), now())
                """)
            let handover = UUID.v7()
            try await database.execute(
                """
                insert into load_handover (id, school_id, from_person_id, to_person_id, from_on, group_ids, offer_ids, made_by, made_at)
                values (\(handover), \(world.school), \(colleague), \(UUID.v7()), current_date, '{}', '{}', \(colleague), now())
                """)
            let debt = UUID.v7()
            try await database.execute(
                """
                insert into result (id, school_id, person_id, grade, year, part, title, subject, value, set_by_name, set_at, set_on)
                values (\(debt), \(world.school), \(world.child), 5, 2025, 'year', 'год', 'Секретина', '2', 'Тайнова', now(), '2026-05-30')
                """)
            // Homework for the child alone, with a file.
            let (task, sheet) = (UUID.v7(), UUID.v7())
            try await database.transaction { tx in
                try tx.execute(
                    """
                    insert into homework_task
                        (id, lesson_id, school_id, class_id, day, number, subject, body, is_for_all, set_by, set_by_name, set_at)
                    values (\(task), \(UUID.v7()), \(world.school), \(world.ownClass), '2026-11-20', 1, 'Алгебра', 'Секретина', false,
                        \(colleague), 'Тайнова', now())
                    """)
                try tx.execute("insert into homework_task_pupil (task_id, person_id) values (\(task), \(world.child))")
                try tx.execute(
                    """
                    insert into attached_file (id, thing_id, added_by, name, size, added_at)
                    values (\(sheet), \(task), \(colleague), 'Секретина.txt', 1, now())
                    """)
                try tx.execute("insert into attached_content (file_id, content) values (\(sheet), 'x')")
            }
            let upload: UUID = try await HandedInSample.store(for: task, of: world.child, at: world.school, in: database)
            let copy = UUID.v7()
            try await database.execute(
                """
                insert into report_copy (id, school_id, year, part, grade, closed_by, closed_at, made_at, content)
                values (\(copy), \(world.school), 2026, '1', 7, \(colleague), now(), now(),
                    '{"school": "", "reports": [{"key": "sheet", "title": "Секретина", "period": "", "body": {"notices": [], "parts": []}}]}')
                """)
            let volume = UUID.v7()
            try await database.execute(
                """
                insert into archive_volume (id, school_id, year, class_id, kind, edition, made_at, wording, sha256, content)
                values (\(volume), \(world.school), 2025, \(world.ownClass), 'book', 1, now(), '', '', 'Секретина')
                """)
            let (achievement, diploma) = (UUID.v7(), UUID.v7())
            try await database.transaction { tx in
                try tx.execute(
                    """
                    insert into achievement (id, person_id, school_id, section_id, title, day, added_by, added_by_name, added_at)
                    values (\(achievement), \(world.child), \(world.school),
                        \(UUID.derived(from: world.school, "achievement section olympiad")), 'Секретина', current_date, \(world.mother),
                        'Тайнова', now())
                    """)
                try tx.execute(
                    """
                    insert into attached_file (id, thing_id, added_by, name, size, added_at)
                    values (\(diploma), \(achievement), \(world.mother), 'Секретина.jpg', 1, now())
                    """)
                try tx.execute("insert into attached_content (file_id, content) values (\(diploma), 'x')")
            }
            // A test that a colleague has made, and the child has taken.
            let (quiz, question, assigned, attempt, picture) = (UUID.v7(), UUID.v7(), UUID.v7(), UUID.v7(), UUID.v7())
            try await database.transaction { tx in
                try tx.execute("insert into quiz (id, title, made_by, made_at) values (\(quiz), 'Секретина', \(colleague), now())")
                try tx.execute(
                    "insert into quiz_question (id, quiz_id, place, kind, body) values (\(question), \(quiz), 1, 'essay', 'Секретина')")
                try tx.execute(
                    """
                    insert into assigned_quiz (id, quiz_id, school_id, group_id, subject, opens_at, closes_at, is_for_all, shows_answers,
                        assigned_by, assigned_at)
                    values (\(assigned), \(quiz), \(world.school), \(world.ownClass), 'Алгебра', now() - interval '1 day',
                        now() + interval '1 day', false, true, \(colleague), now())
                    """)
                try tx.execute("insert into assigned_quiz_pupil (assigned_id, person_id) values (\(assigned), \(world.child))")
                try tx.execute(
                    """
                    insert into quiz_attempt (id, assigned_id, person_id, number, question_ids, started_at, ends_at)
                    values (\(attempt), \(assigned), \(world.child), 1, \([question]), now(), now() + interval '1 day')
                    """)
                try tx.execute(
                    """
                    insert into attached_file (id, thing_id, added_by, name, size, added_at)
                    values (\(picture), \(question), \(colleague), 'Секретина.gif', 6, now())
                    """)
                try tx.execute("insert into attached_content (file_id, content) values (\(picture), 'GIF89a')")
            }
            // What a colleague writes for families, and has not published.
            let (programme, programmeGroup) = (UUID.v7(), UUID.v7())
            try await database.transaction { tx in
                try tx.execute("insert into organisation (id, about) values (\(world.school), 'Секретина')")
                try tx.execute(
                    """
                    insert into programme (id, organisation_id, title, direction, from_age, until_age, payment)
                    values (\(programme), \(world.school), 'Секретина', 'arts', 7, 9, 'free')
                    """)
                try tx.execute(
                    """
                    insert into programme_group (id, programme_id, title, starts_on, ends_on, places)
                    values (\(programmeGroup), \(programme), 'Секретина', current_date, current_date + 90, 12)
                    """)
            }
            // A course for nobody's grade, that the child has chosen when it was his.
            let (offer, period) = (UUID.v7(), UUID.v7())
            try await database.transaction { tx in
                try tx.execute(
                    """
                    insert into course_offer (id, school_id, kind, title, grades, teacher_id, times, smallest, largest, opens_at, closes_at,
                        made_by, made_at)
                    values (\(offer), \(world.school), 'elective', 'Секретина', '{13}', \(colleague), '[]', 1, 5, now() - interval '1 day',
                        now() + interval '1 day', \(colleague), now())
                    """)
                try tx.execute(
                    """
                    insert into course_period (id, offer_id, from_on, until_on)
                    values (\(period), \(offer), current_date + 9, current_date + 99)
                    """)
                try tx.execute(
                    """
                    insert into course_sign_up (id, offer_id, person_id, period_id, state, seat, number, signed_at, changed_at)
                    values (\(UUID.v7()), \(offer), \(world.child), \(period), 'signedUp', 1, 1, now(), now())
                    """)
            }
            // The child has applied there, and learns there.
            let (application, contract) = (UUID.v7(), UUID.v7())
            try await database.transaction { tx in
                try tx.execute(
                    """
                    insert into study_application (id, group_id, organisation_id, person_id, certificate, full_name, born_on,
                        by_organisation, filed_by, filed_at)
                    values (\(application), \(programmeGroup), \(world.school), \(world.child), '0512345678', 'Секретина', '2018-05-01',
                        false, \(world.mother), now())
                    """)
                try tx.execute(
                    """
                    insert into study_contract (id, group_id, organisation_id, person_id, certificate, full_name, starts_on, ends_on,
                        made_by, made_at)
                    values (\(contract), \(programmeGroup), \(world.school), \(world.child), '0512345678', 'Секретина', current_date,
                        current_date, \(colleague), now())
                    """)
            }
            let list = try await bring(at: world.school, in: database)
            return { path in
                let attached: UUID =
                    if path.contains("/achievements/") {
                        diploma
                    } else if path.contains("/absence/") {
                        certificate
                    } else if path.contains("homework/") {
                        sheet
                    } else {
                        path.contains("/questions/") ? picture : file
                    }
                return [
                    "application": application, "contract": contract, "programme": programme, "group": programmeGroup,
                    "organisation": world.school, "quiz": quiz, "question": question, "assigned": assigned, "attempt": attempt,
                    "offer": offer, "copy": copy, "list": list, "achievement": achievement, "remark": remark, "task": task,
                    "person": world.child, "work": work, "note": note, "link": link, "volume": volume, "pupil": world.child,
                    "lesson": lesson, "absence": absence, "line": line, "handover": handover, "release": release,
                    "file": attached, "result": debt, "period": homePeriod, "child": world.child, "assignment": task, "upload": upload,
                    "school": world.school, "teacher": colleague, "class": world.ownClass,
                ]
            }
        }
    }
}
