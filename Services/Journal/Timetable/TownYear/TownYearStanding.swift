import Directory
import Foundation
import Kernel
import Postgres
import Web

/// How a school's calendar stands to a year of its municipality.
struct TownYearStanding: Sendable {
    enum State: String, Encodable, Sendable {
        /// The calendar differs, and the school has not decided about the present version.
        case waiting
        /// The school has decided about the present version, and its calendar differs.
        case own
        /// The school has decided about the present version, and has its holidays and special days but other terms.
        case holidaysOnly
        case taken
    }

    let school: UUID
    let offer: TownYear
    let state: State
    /// The day on which the school decided about the present version.
    let answeredOn: Day?

    /// The address of the page on which a school takes a year over.
    static func address(_ school: UUID, year: Int? = nil, saved: Int? = nil) -> String {
        Routes.address("/journal/schools/{school}/town-year", school, query: ["year": year, "saved": saved])
    }

    /// Returns a school's standing for each open year that its municipality has entered. It runs no statement without a municipality.
    static func all(of school: SchoolRecord?, today: Day, in tx: borrowing Transaction) throws -> [TownYearStanding] {
        guard let school, let municipality: UUID = school.municipalityID else { return [] }
        return try all(of: [school.id], municipality: municipality, years: TownYear.openYears(on: today), in: tx)
    }

    /// Compares the calendars of schools with the entered years of their municipality, in one statement.
    static func all(
        of schools: [UUID], municipality: UUID, years: ClosedRange<Int>, in tx: borrowing Transaction
    ) throws -> [TownYearStanding] {
        try tx.records(
            """
            select s.id as school_id, y.municipality_id, y.year, y.version, y.dates::text as dates, y.withdrawn::text as withdrawn,
                a.answered_on,
                jsonb_build_object(
                    'terms', array(
                        select jsonb_build_object('name', t.name, 'first', t.starts_on, 'last', t.ends_on, 'grades', t.grades)
                        from term t where t.school_id = s.id and t.starts_on between b.first_on and b.last_on),
                    'breaks', array(
                        select jsonb_build_object('first', p.first_on, 'last', p.last_on, 'grades', p.grades)
                        from home_period p
                        where p.school_id = s.id and p.first_on between b.first_on and b.last_on and p.kind = 'holidays'
                            and not p.is_withdrawn and p.class_ids = '{}' and p.shift is null and p.pupil_id is null),
                    'days', array(
                        select jsonb_build_object('day', d.day, 'worksAs', d.works_as, 'name', d.name)
                        from unusual_day d where d.school_id = s.id and d.day between b.first_on and b.last_on)
                )::text as own
            from town_year y
            cross join lateral (select make_date(y.year, 7, 1) as first_on, make_date(y.year + 1, 6, 30) as last_on) b
            cross join unnest(\(schools)::uuid[]) as s (id)
            left join town_year_answer a
                on a.school_id = s.id and a.municipality_id = y.municipality_id and a.year = y.year and a.version = y.version
            where y.municipality_id = \(municipality) and y.year between \(years.lowerBound) and \(years.upperBound)
            order by y.year
            """, as: TownYearStanding.self)
    }
}

extension TownYearStanding: Record {
    init(row: DatabaseRow) throws {
        let offer: TownYear = try TownYear(row: row)
        let answered: Day? = try row["answered_on"]
        let own: YearDates = try YearDates(json: row["own"])
        let decided: State = offer.hasHolidays && offer.areHolidaysFollowed(by: own) ? .holidaysOnly : .own
        let state: State = offer.isFollowed(by: own) ? .taken : answered == nil ? .waiting : decided
        try self.init(school: row["school_id"], offer: offer, state: state, answeredOn: answered)
    }
}
