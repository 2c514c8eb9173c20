public import Foundation
public import Kernel
public import Postgres

extension Directory {
    /// Returns the subquery `school_id, from_on, until_on` of the days on which schools belong to a municipality.
    ///
    /// Both days are included, and an open end is infinite. A school that has left and returned has several rows.
    public static func placements(inMunicipality id: UUID) -> SQL {
        """
        (select id as school_id, '-infinity'::date as from_on, 'infinity'::date as until_on
        from directory_school where municipality_id = \(id) and placements is null
        union all
        select s.id, coalesce(p.first, '-infinity'), coalesce(p.last, 'infinity')
        from directory_school s cross join lateral jsonb_to_recordset(s.placements) as p ("municipalityID" uuid, first date, last date)
        where s.placements is not null and s.placements @> jsonb_build_array(jsonb_build_object('municipalityID', \(id)::uuid))
            and p."municipalityID" = \(id))
        """
    }

    /// Returns the schools that belong to a municipality on at least one of some days, closed ones too, by name, in two statements.
    ///
    /// Providers of programmes and caterers have no classes, so they are left out. `SchoolRecord.municipality(on:)` tells the days apart.
    public static func teachingSchools(
        ofMunicipality id: UUID, during days: ClosedRange<Day>, in tx: borrowing Transaction
    ) throws -> [SchoolRecord] {
        let teaching: [UUID] = try tx.rows(
            """
            select p.school_id from \(placements(inMunicipality: id)) p
            where p.from_on <= \(days.upperBound) and p.until_on >= \(days.lowerBound) and exists (
                select from directory_class c
                where c.school_id = p.school_id and (not c.ended or \(closingDay(ofSchool: "p.school_id")) is not null) offset 0)
            """, as: UUID.self)
        return try schools(teaching, in: tx)
    }

    /// Returns the teaching schools that belong to a municipality and are open at a moment, each by the day of its own time zone.
    public static func teachingSchools(ofMunicipality id: UUID, at moment: Date, in tx: borrowing Transaction) throws -> [SchoolRecord] {
        // No zone's day is more than one day from Moscow's.
        let day: Day = SchoolZone.moscow.day(of: moment)
        return try teachingSchools(ofMunicipality: id, during: (day - 1)...(day + 1), in: tx)
            .filter { $0.isOpen(inMunicipality: id, on: $0.zone.day(of: moment)) }
    }
}
