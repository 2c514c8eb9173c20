public import Foundation
public import Kernel
public import Postgres

extension Directory {
    /// Returns the schools of a municipality that have classes and are not closed on a day, by name, in two statements.
    ///
    /// Providers of programmes and caterers have no classes, so they are left out. For a month, pass its first day.
    public static func teachingSchools(ofMunicipality id: UUID, on day: Day, in tx: borrowing Transaction) throws -> [SchoolRecord] {
        let open: [SchoolRecord] = try schools(ofMunicipality: id, in: tx).filter { !$0.isCaterer && !$0.isClosed(on: day) }
        let withClasses: [UUID] = try tx.rows(
            """
            select s.id from directory_school s
            where s.id = any(\(open.map(\.id))::uuid[])
                and exists (select from directory_class c where c.school_id = s.id and (not c.ended or s.closed_on is not null))
            """, as: UUID.self)
        let teaching: Set<UUID> = Set(withClasses)
        return open.filter { teaching.contains($0.id) }
    }

    /// Returns the teaching schools of a municipality that are open at a moment, each by the day of its own time zone.
    public static func teachingSchools(ofMunicipality id: UUID, at moment: Date, in tx: borrowing Transaction) throws -> [SchoolRecord] {
        // No zone's day is earlier than yesterday's in Moscow.
        let earliest: Day = SchoolZone.moscow.day(of: moment - 86_400)
        return try teachingSchools(ofMunicipality: id, on: earliest, in: tx).filter { !$0.isClosed(at: moment) }
    }
}
