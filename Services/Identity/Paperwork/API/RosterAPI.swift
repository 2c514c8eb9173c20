import Events
import Foundation
import Kernel
import Postgres
import Web

/// The scope `roster` of the API: schools, classes and pupils. No other scope has names.
enum RosterAPI {
    struct School: APIRow {
        let id: UUID
        let name: String
        let timeZone: String
        let closedOn: Day?

        static let fields: [APIField<Self>] = [
            APIField("id", "The school's identifier, as in paths and events.") { $0.id },
            APIField("name", "The school's name.") { $0.name },
            APIField("time_zone", "The IANA time zone of the school's days, such as Europe/Moscow.") { $0.timeZone },
            APIField("closed_on", "The first day on which the school is closed; null if no closing is ordered.") { $0.closedOn },
        ]

        var cursor: APICursor { APICursor(id: id) }
    }

    struct SchoolClass: APIRow {
        let id: UUID
        let grade: Int
        let letter: String
        let isClosed: Bool

        static let fields: [APIField<Self>] = [
            APIField("id", "The class's identifier, as in events. In a new year the pupils move on, and the class stays.") { $0.id },
            APIField("grade", "The year of study, from 1.") { $0.grade },
            APIField("letter", "The rest of the class's name.") { $0.letter },
            APIField("is_closed", "Whether the class exists only in earlier records.") { $0.isClosed },
        ]

        var cursor: APICursor { APICursor(id: id) }
    }

    struct Stay: APIObject {
        let classID: UUID
        let from: Day?
        let until: Day?

        static let fields: [APIField<Self>] = [
            APIField("class_id", "The class.") { $0.classID },
            APIField("from", "The first day in the class; null if it lies before the records began.") { $0.from },
            APIField("to", "The last day in the class; null for the present class.") { $0.until },
        ]
    }

    struct Pupil: APIRow {
        let id: UUID
        /// Nil once the pupil's personal data are erased.
        let name: PersonName?
        let stays: [Stay]

        static let fields: [APIField<Self>] = [
            APIField("id", "The pupil's identifier, as in the other lists and in events. It is the same at every school.") { $0.id },
            APIField("surname", "Null if the pupil's personal data are erased.") { $0.name?.surname },
            APIField("given_name", "Null if the pupil's personal data are erased.") { $0.name?.given },
            APIField("patronymic", "Null if there is none.") { $0.name?.patronymic },
            APIField("class_id", "The present class at this school; null for a pupil who has left or has yet to come.") { pupil in
                pupil.stays.first { $0.until == nil }?.classID
            },
            APIField("stays", "The past and present classes at this school, the earliest first.") { $0.stays },
        ]

        var cursor: APICursor { APICursor(id: id) }
    }

    static func add(to book: inout RouteBook) {
        book.list(
            "/identity/api/v1/schools", .roster, operation: "list_schools",
            summary: "The schools whose roster the key may read, by identifier.", rows: { try schools($0, in: $1) })
        book.list(
            "/identity/api/v1/schools/{school}/classes", .roster, operation: "list_classes",
            summary: "The school's classes, including closed ones, by identifier.", rows: { try classes($0, in: $1) })
        book.list(
            "/identity/api/v1/schools/{school}/pupils", .roster, operation: "list_pupils",
            summary: "Everybody who is or was a pupil of the school, by identifier.", rows: { try pupils($0, in: $1) })
    }

    private static func page(of request: APIRequest) -> KeysetPage { KeysetPage(after: request.after?.id, limit: request.rowLimit) }

    private static func schools(_ request: APIRequest, in tx: borrowing Transaction) throws -> [School] {
        try tx.records(
            "select id, name, time_zone, closed_on from school where id = any(\(request.schools)) and \(page(of: request).rows(by: "id"))"
        ) { try School(id: $0["id"], name: $0["name"], timeZone: $0["time_zone"], closedOn: $0["closed_on"]) }
    }

    private static func classes(_ request: APIRequest, in tx: borrowing Transaction) throws -> [SchoolClass] {
        try tx.records(
            """
            select id, grade, letter, ended from (select * from class where school_id = \(request.schoolID) offset 0) own
            where \(page(of: request).rows(by: "id"))
            """
        ) { try SchoolClass(id: $0["id"], grade: $0["grade"], letter: $0["letter"], isClosed: $0["ended"]) }
    }

    /// The alphabetical book never loses a pupil, even if a backdated order has taken all his days at the school away.
    private static func pupils(_ request: APIRequest, in tx: borrowing Transaction) throws -> [Pupil] {
        let school: UUID = request.schoolID
        return try tx.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic, p.surname = \(ErasedName.surname) as is_erased,
                stays.class_ids, stays.first_days, stays.last_days
            from (
                select person_id from (
                    select person_id from book_entry where school_id = \(school) and person_id is not null
                    union select person_id from pupil where school_id = \(school) offset 0
                ) known where \(page(of: request).rows(by: "person_id"))
            ) listed
            cross join lateral (select * from person where id = listed.person_id offset 0) p
            cross join lateral (
                select coalesce(array_agg(class_id), '{}') as class_ids, coalesce(array_agg(from_on), '{}') as first_days,
                    coalesce(array_agg(until_on), '{}') as last_days
                from (
                    select school_id, class_id, from_on, until_on from past_class where person_id = p.id
                    union all
                    select school_id, class_id, since_on, null from pupil where person_id = p.id and not ended and class_id is not null
                    order by until_on offset 0
                ) stay where school_id = \(school)
            ) stays
            order by listed.person_id
            """
        ) { row in
            let classes: [UUID] = try row["class_ids"]
            let firstDays: [Day?] = try row["first_days"]
            let lastDays: [Day?] = try row["last_days"]
            let stays: [Stay] = classes.indices.map { Stay(classID: classes[$0], from: firstDays[$0], until: lastDays[$0]) }
            return try Pupil(id: row["id"], name: row["is_erased", as: Bool.self] ? nil : row.name(), stays: stays)
        }
    }
}
