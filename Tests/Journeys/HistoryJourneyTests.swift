import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Access
@testable import Identity
@testable import Journal
@testable import JournalCore
@testable import Notifier

/// A school begins in the middle of its year: what its lists bring for earlier days, through the broker and into feed and letters.
@Suite("Journey of a school's past") struct HistoryJourneyTests {
    private static let files: [(name: String, text: String)] = [
        ("school.csv", "school,name,time_zone,modules\ndemo,Школа «Набережная»,Europe/Moscow,\n"),
        ("classes.csv", "school,class\ndemo,7Б\n"),
        (
            "pupils.csv",
            "school,class,pupil_number,surname,given_name,patronymic,gender,birth_date\ndemo,7Б,P1,Ветрова,Анна,Михайловна,f,2013-03-07\n"
        ),
        (
            "guardians.csv",
            """
            pupil_number,guardian_number,relation,surname,given_name,patronymic,gender,phone,email
            P1,G1,мать,Ветрова,Ольга,Игоревна,f,+79160000001,olga@example.org

            """
        ),
    ]

    @Test(
        "what lists and logs bring for earlier days stands in the feed at its time and in the letter of its week, but in no daily letter",
        arguments: [Rhythm.daily, .weekly])
    func history(rhythm: Rhythm) async throws {
        try await SixServices.with(hears: { $0.hasSuffix(".directory") || $0 == "notifier.feed" }) { six in
            let identity = six.member("identity")
            let journal = six.member("journal")
            let access = six.member("access")
            let notifier = six.member("notifier")
            _ = try await ImportRoster(roster: try Roster(files: Self.files), isComplete: false, batch: 50).run(
                identity.database, identity.outbox)
            for member in [journal, access, notifier] {
                try await eventually(within: .seconds(30), "\(member.name) knows the pupil") {
                    try await member.database.rows("select count(*) from directory_pupil", as: Int.self) == [1]
                }
            }
            try await eventually(within: .seconds(30), "Notifier knows where letters go") {
                try await notifier.database.rows("select count(*) from contact", as: Int.self) == [1]
            }
            let (child, school) = try #require(
                try await journal.database.rows("select id, school_id from directory_pupil", as: UUID.self, UUID.self).first)

            // Both days are school days, whatever the date is; yesterday is within the time of which a first letter tells.
            let zone = SchoolZone.moscow
            let now = Date()
            let today = zone.day(of: now)
            let yesterday = today - 1
            let lists = """
                pupil_number,date,number,value,work
                P1,\(yesterday),3,2,Вчерашняя
                P1,\(today),3,5,Сегодняшняя

                """
            try await journal.database.transaction { [outbox = journal.outbox] tx in
                let days = "date,works_as,name\n\(today),mon,Учёба\n\(yesterday),mon,Учёба\n"
                _ = try ImportBells(table: NamedRows(text: "number,starts,ends\n3,23:10,23:55\n")).run(school: school, in: tx)
                _ = try ImportCalendar(table: NamedRows(text: days)).run(school: school, in: tx)
                _ = try ImportTimetable(table: NamedRows(text: "class,day,number,subject,teacher,room\n7Б,mon,3,Физика,,\n")).run(
                    school: school, from: yesterday, in: tx)
                _ = try ImportLessons(table: NamedRows(text: "class,date,number,topic,homework\n7Б,\(yesterday),3,Рычаг,§ 7\n"))
                    .run(school: school, at: now, in: tx, outbox: outbox)
                let marks = try ImportPupilList(list: .marks, table: NamedRows(text: lists)).run(
                    school: school, at: now, in: tx, outbox: outbox)
                let words = try ImportPupilList(
                    list: .remarks, table: try NamedRows(text: "pupil_number,date,text,for\nP1,\(yesterday),Вчерашнее замечание,parents\n")
                ).run(school: school, at: now, in: tx, outbox: outbox)
                expect(marks.taken == 2 && words.taken == 1, "\(marks) \(words)")
            }
            try await access.database.transaction { [outbox = access.outbox] tx in
                _ = try RegisterDevice(school: school, name: "hall", place: "Вчерашний вход", direction: nil).run(in: tx, outbox: outbox)
                let entered = zone.date(yesterday, try #require(TimeOfDay(hour: 23, minute: 5)))
                let reading = Reading(
                    device: "hall", key: "1", deviceTime: entered, card: nil, cardText: "1", direction: .entered, person: child)
                let arrival = RecordReadings.Arrival(reading: reading, receivedAt: entered + 1, sentAt: nil, isStored: true)
                try expectEqual(RecordReadings(arrivals: [arrival], today: today).run(in: tx, outbox: outbox).passages, 1)
            }

            try await eventually(within: .seconds(30), "Notifier has heard of all") {
                try await notifier.database.rows("select count(*) from notice", as: Int.self) == [4]
            }
            let earlier = try await notifier.database.read { try Notice.of([child], on: yesterday, in: $0) }
            expectEqual(earlier.map(\.kind).sorted { $0.rawValue < $1.rawValue }, [.entered, .mark, .remark])
            expectEqual(earlier.first { $0.kind == .mark }.map { zone.timeOfDay(of: $0.at).text }, "23:55")
            // No republication waits for what belongs to none.
            try await expectEqual(notifier.database.rows("select count(*) from republished", as: Int.self), [0])

            // A letter that is due at any hour; the evening of yesterday is within the day of which it tells.
            try await notifier.database.execute(
                """
                insert into letter_choice (person_id, rhythm, send_at, weekday, unsubscribe_token)
                select person_id, \(rhythm.rawValue), '00:00', \(today.weekday), gen_random_uuid() from contact
                """)
            let parts = try await NotifierService.parts(
                database: notifier.database, settings: ["http.publicAddress": "https://school.test"])
            let digests = Digests(pages: parts.pages, publicAddress: "https://school.test", lag: -300)
            let letters = try await notifier.database.transaction { try digests.build(at: now, in: $0) }.letters
            let letter = try #require(letters.first?.text)
            if rhythm == .daily {
                #expect(letter.contains("Сегодняшняя") && !letter.contains("Вчерашн"), "\(letter)")
            } else {
                // A weekly letter that goes out before the lessons ends with yesterday.
                #expect(["Вчерашняя", "Вчерашнее замечание", "Рычаг"].allSatisfy(letter.contains), "\(letter)")
                #expect(!letter.contains("Сегодняшняя"), "\(letter)")
            }
        }
    }
}
