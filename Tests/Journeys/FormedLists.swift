import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Tables
import Web

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import JournalCore
@testable import Ledger
@testable import Lists

/// An importer, and where one sees what it has understood.
struct FormedList: Sendable {
    /// As `save_lists.py` calls it.
    let name: String
    /// What is there, a row for each thing.
    let state: [SQL]
    /// Nil for the lists of people, whose page finds the kind itself.
    let kind: TableKind?
    /// Brings a file in.
    ///
    /// - Returns: why rows were not taken.
    let take: @Sendable (TableFile, borrowing Transaction) throws -> [String]

    init(
        _ name: String, _ kind: TableKind? = nil, state: [SQL],
        take: @escaping @Sendable (TableFile, borrowing Transaction) throws -> [String]
    ) {
        self.kind = kind
        self.name = name
        self.state = state
        self.take = take
    }

    /// What the reader says of a file's unused and guessed cells.
    func account(of file: TableFile) throws -> [String] {
        guard let kind else { return try Roster(file, as: ListUpload.kinds).tables.flatMap(\.account.lines) }
        return try Table(file, as: [kind]).account.lines
    }

    /// All of these tables but for what is another at each import.
    static func all(of tables: String...) -> [SQL] {
        tables.map { table in
            """
            select string_agg(part.key || '=' || part.value, ' ' order by part.key)
            from (select row_number() over () as place, to_jsonb(t) as line from \(unescaped: table) t) as listed
            cross join lateral jsonb_each_text(listed.line) as part
            where part.key not in ('id', 'version', 'file', 'menu_id', 'meal_id', 'lesson_id')
                and (part.key !~ '_at$' or part.key in ('starts_at', 'ends_at', 'occurred_at'))
            group by listed.place order by 1
            """
        }
    }
}

/// The school that the samples speak of, in each service as its directory knows it.
struct FormedSchool: Sendable {
    /// Friday, 20 November 2026, 12:47 in Moscow.
    static let now = Date(timeIntervalSince1970: 1_795_168_020)

    let school = UUID.v7(), schoolClass = UUID.v7(), masha = UUID.v7(), egor = UUID.v7(), teacher = UUID.v7(), curator = UUID.v7()

    private var pupils: [PupilChanged] {
        [(masha, "000412", "1"), (egor, "000413", "2")].map { id, number, place in
            PupilChanged(
                personID: id, version: 1, schoolID: school, classID: schoolClass, accountNumber: "027000000\(place)",
                pupilCode: "I44F2EUE\(place)",
                rosterNumber: number, ended: false)
        }
    }

    private func settle(in tx: borrowing Transaction) throws {
        func person(_ id: UUID, _ surname: String, _ given: String, _ number: String) -> Told<PersonChanged> {
            Told(
                PersonChanged(
                    personID: id, version: 1, name: PersonName(surname: surname, given: given), gender: .female, accent: .sea,
                    rosterNumber: number,
                    schoolID: school, classID: id == teacher ? nil : schoolClass, isPupil: id != teacher, ended: false))
        }
        let told = SchoolChanged(
            schoolID: school, version: 1, name: "Набережная", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
        try Directory.apply([Told(told)], in: tx)
        try Directory.apply(
            [Told(ClassChanged(classID: schoolClass, schoolID: school, version: 1, grade: 7, letter: "Б", ended: false))], in: tx)
        try Directory.apply(
            [
                person(masha, "Ёлкина", "Маша", "000412"), person(egor, "Щукин", "Егор", "000413"),
                person(teacher, "Громова", "Ирина", "000014"),
            ], in: tx)
        try Directory.apply(pupils.map { Told($0) }, in: tx)
        let roles = [Role.curator, .accountant].map { RoleHeld(schoolID: school, role: $0) }
        try Directory.apply([Told(RightsChanged(personID: curator, version: 1, roles: roles, children: []))], in: tx)
    }

    /// A list that is brought on a page: by what the page itself does.
    private func door(_ name: String, _ door: ListDoor, about: String = "", state: [SQL]) -> FormedList {
        let context = ListDoor.Context(
            school: school, viewer: Viewer(personID: curator, sessionID: .v7(), rightsNumber: 1, name: "Кто-то"), now: Self.now,
            about: about,
            isPreview: false, done: RowsDone())
        return FormedList(name, door.kind, state: state) { file, tx in
            let outcome = try door.take(Table(file, as: [door.kind]), context, tx, Outbox(service: "test"))
            let skipped = (outcome.remarks ?? []).map { "\($0)" }.filter { $0.hasPrefix("Rows without") }
            return outcome.bad.map { "\($0.line): \($0.why)" } + skipped
        }
    }

    // MARK: The services

    /// - Parameter pupils: the clean list of pupils, whom the parents answer for.
    func identity(_ database: Database, pupils: TableFile) async throws -> [FormedList] {
        try await database.transaction { [school, curator] tx in
            try tx.execute("insert into school (id, code, name) values (\(school), 'demo', 'Набережная')")
            try tx.execute(
                """
                insert into person (id, kind, surname, given_name, gender, accent) values (\(curator), 'staff', 'Савина', 'Инна', 'female', 'sea')
                """)
            try tx.execute("insert into role_held (id, person_id, school_id, role) values (\(UUID.v7()), \(curator), \(school), 'curator')")
        }
        let state: [SQL] = [
            """
            select concat_ws('|', p.kind, p.roster_number, p.surname, p.given_name, p.patronymic, p.gender, p.birth_on, p.room, c.grade || c.letter,
                t.phone, t.email,
                (select string_agg(concat_ws(' ', r.role, r.subject), ', ' order by r.role, r.subject) from role_held r where r.person_id = p.id),
                (select string_agg(concat_ws(' ', k.roster_number, g.relation), ', ' order by k.roster_number)
                    from guardianship g join person k on k.id = g.child_id where g.guardian_id = p.id))
            from person p left join pupil u on u.person_id = p.id left join class c on c.id = u.class_id left join contact t on t.person_id = p.id
            where not p.ended order by 1
            """, "select grade || letter from class where not ended order by 1",
        ]
        let scope = ImportScope(school: school, by: curator)
        return ["pupils", "guardians", "staff", "classes"].map { name in
            FormedList(name, state: state) { file, tx in
                func bring(_ file: TableFile, _ tx: borrowing Transaction) throws -> [String] {
                    let roster = try Roster(file, as: ListUpload.kinds)
                    return try ImportRoster(roster: roster, scope: scope).run(in: tx, Outbox(service: "identity")).report.badLines.map(
                        \.description)
                }
                let before = try name == "guardians" ? bring(pupils, tx) : []
                return try before + bring(file, tx)
            }
        }
    }

    func canteen(_ database: Database) async throws -> [FormedList] {
        try await database.transaction { try self.settle(in: $0) }
        return [
            door("menu", .menus, state: FormedList.all(of: "menu", "meal", "dish")),
            door("products", .products, state: FormedList.all(of: "product")),
            // A former number is compared without its leading zeros, and a row that is set aside moves no money.
            door(
                "balances", .openingBalances,
                state: [
                    """
                    select concat_ws('|', person_id, ltrim(former_number, '0'), amount_kopecks) from opening_row
                    where person_id is not null order by 1
                    """
                ]),
        ]
    }

    func access(_ database: Database) async throws -> [FormedList] {
        try await database.transaction { tx in
            try self.settle(in: tx)
            // One terminal whose users are known, and one whose users the list brings.
            let devices = ["wall", "hall"].map { name in RegisterDevice(school: school, name: name, place: "Вход", direction: nil) }
            for device in devices {
                let registered = try device.run(in: tx, outbox: Outbox(service: "access"))
                guard device.name == "wall" else { continue }
                _ = try TerminalUser.put(["901": masha, "17": egor], of: registered.deviceID, in: tx)
            }
        }
        return [
            door("cards", .cards, state: FormedList.all(of: "card", "waiting_card")),
            door("terminal-users", .terminalUsers, about: "hall", state: FormedList.all(of: "terminal_user")),
            door("terminal-log", .terminalLogs, about: "wall", state: FormedList.all(of: "passage")),
        ]
    }

    func journal(_ database: Database) async throws -> [FormedList] {
        try await database.transaction { tx in
            try self.settle(in: tx)
            let week = "class,day,number,subject,teacher,room\n7Б,wed,2,Биология,000014,12\n7Б,fri,3,Биология,000014,12\n"
            let lists = [
                try ImportBells(table: NamedRows(text: "number,starts,ends\n2,9:25,10:10\n3,10:30,11:15\n")).run(
                    school: self.school, in: tx),
                try ImportTerms(table: NamedRows(text: "name,starts,ends\n2 четверть,2026-11-02,2026-12-29\n")).run(
                    school: self.school, in: tx),
                try ImportTimetable(table: NamedRows(text: week)).run(school: self.school, at: Self.now, in: tx),
            ]
            guard lists.allSatisfy(\.bad.isEmpty) else { throw Unacceptable("\(lists)") }
        }
        let school = school
        let now = Self.now
        /// A list that is brought by a command.
        func command(
            _ name: String, _ kind: TableKind, _ tables: [SQL],
            _ run: @escaping @Sendable (NamedRows, borrowing Transaction, Outbox) throws -> ImportReport
        ) -> FormedList {
            FormedList(name, kind, state: tables) { file, tx in
                let report = try run(NamedRows(try Table(file, as: [kind])), tx, Outbox(service: "journal"))
                return report.bad.map { "\($0.line): \($0.reason)" }
                    + (report.waiting > 0 ? ["\(report.waiting) rows wait for their pupils"] : [])
            }
        }
        func ofPupils(_ list: PupilList, _ kind: TableKind, _ tables: [SQL]) -> FormedList {
            command(list.rawValue, kind, tables) {
                try ImportPupilList(list: list, table: $0).run(school: school, at: now, in: $1, outbox: $2)
            }
        }
        return [
            door("bells", .bells, state: FormedList.all(of: "bell")), door("terms", .terms, state: FormedList.all(of: "term")),
            door("days", .unusualDays, state: FormedList.all(of: "unusual_day")),
            command("timetable", ListKind.timetable, FormedList.all(of: "timetable_line")) { table, tx, _ in
                try ImportTimetable(table: table).run(school: school, at: now, in: tx)
            },
            command("lessons", ListKind.lessons, FormedList.all(of: "lesson")) {
                try ImportLessons(table: $0).run(school: school, at: now, in: $1, outbox: $2)
            },
            ofPupils(.marks, ListKind.marks, FormedList.all(of: "mark", "lesson", "further_work")),
            ofPupils(.absences, ListKind.absences, FormedList.all(of: "attendance")),
            ofPupils(.remarks, ListKind.remarks, FormedList.all(of: "remark", "comment")),
            command("results", ListKind.results, FormedList.all(of: "result")) {
                try ImportResults(table: $0).run(school: school, at: now, in: $1, outbox: $2)
            },
        ]
    }

    func ledger(_ database: Database) async throws -> [FormedList] {
        let partner = UUID.v7()
        try await database.transaction { tx in
            try self.settle(in: tx)
            try tx.openBooks(of: self.school, version: 1, zone: .moscow, at: Self.now)
            for pupil in pupils { try WhenPupilAppears(pupil: pupil, version: 1).react(in: tx, Outbox(service: "ledger"), at: Self.now) }
            // Nobody may sign in as this one.
            try tx.execute(
                """
                insert into partner (id, name, title, dialect, method, addresses, user_name, password_hash, tells_balance, least, most, time_zone, added_at)
                values (\(partner), 'bank', 'Банк', 'osmp', 'terminal', '{}', 'bank', '', false, 100, 1000000, 'Europe/Moscow', now())
                """)
        }
        let school = school
        return [
            door("register", .registers, about: "bank", state: FormedList.all(of: "register_line")),
            FormedList("subsidies", LedgerLists.subsidies, state: FormedList.all(of: "subsidy")) { file, tx in
                var refused: [String] = []
                for row in try Table(file, as: [LedgerLists.subsidies]).asOldOne.rows {
                    do { _ = try ImportSubsidies.enter(row, in: tx, nil, at: Self.now) } catch let why as ImportSubsidies.LineRefused {
                        refused.append("\(row.line): \(why)")
                    }
                }
                return refused
            },
            FormedList("ledger-days", LedgerLists.calendar, state: FormedList.all(of: "school_calendar")) { file, tx in
                try tx.remember(calendar: Table(file, as: [LedgerLists.calendar]).asOldOne, of: school).bad
            },
        ]
    }
}

extension Table {
    fileprivate var asOldOne: NamedRows { NamedRows(self) }
}
