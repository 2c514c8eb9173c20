import Events
public import Foundation
public import Kernel
public import Postgres

// MARK: - Classes

extension Directory {
    private static func classes(where condition: SQL, _ recalled: Recalled, in tx: borrowing Transaction) throws -> [ClassRecord] {
        try tx.records("select id, school_id, grade, letter, ended from directory_class where \(condition)") { row in
            let record = try ClassRecord(
                id: row["id"], schoolID: row["school_id"], name: ClassName(grade: row["grade"], letter: row["letter"]),
                hasEnded: row["ended"])
            recalled.classes.note(record, for: record.id)
            return record
        }
    }

    /// These classes, ended ones too, in the order of the list; unknown ones are left out.
    public static func classes(_ ids: [UUID], in tx: borrowing Transaction) throws -> [ClassRecord] {
        let recalled = tx.memory(Recalled.self)
        let unknown = recalled.classes.unknown(of: ids)
        if !unknown.isEmpty {
            _ = try classes(where: "id \(unknown.matched)", recalled, in: tx)
            recalled.classes.noteAsked(unknown)
        }
        return ids.withoutRepeats.compactMap { recalled.classes[$0] }
    }

    public static func schoolClass(_ id: UUID, in tx: borrowing Transaction) throws -> ClassRecord? { try classes([id], in: tx).first }

    public static func schoolClass(_ name: ClassName, school: UUID, in tx: borrowing Transaction) throws -> ClassRecord? {
        try classes(
            where: "school_id = \(school) and grade = \(name.grade) and letter = \(name.letter) and not ended", tx.memory(Recalled.self),
            in: tx
        ).first
    }

    /// The classes of a school as it is now, by grade and letter.
    public static func classes(ofSchool school: UUID, in tx: borrowing Transaction) throws -> [ClassRecord] {
        try classes(ofSchools: [school], in: tx)[school] ?? []
    }

    /// Returns several schools' current classes, by school; a school without classes is left out.
    public static func classes(ofSchools schools: [UUID], in tx: borrowing Transaction) throws -> [UUID: [ClassRecord]] {
        guard !schools.isEmpty else { return [:] }
        let all = try classes(where: "school_id \(schools.matched) and not ended", tx.memory(Recalled.self), in: tx)
        return Dictionary(grouping: all.sorted { $0.name < $1.name }, by: \.schoolID)
    }
}

// MARK: - Schools

extension Directory {
    /// Returns the schools that meet a condition, sorted by name, and caches them for the read.
    private static func schools(where condition: SQL, _ recalled: Recalled, in tx: borrowing Transaction) throws -> [SchoolRecord] {
        try tx.records(
            """
            select id, name, time_zone, modules, contacts, is_municipality, municipality_id, buildings, closed_on, outside_gradebook,
                is_caterer, admissions, placements, ended
            from directory_school where \(condition) order by name, id
            """
        ) { row in
            let id = try row["id", as: UUID.self]
            if let known = recalled.schools[id] { return known.record }
            let dated: [SchoolPlacement]? = try row["placements", as: JSON<[SchoolPlacement]>?.self]?.value
            let record = try SchoolRecord(
                id: id, name: row["name"], zone: SchoolZone(row["time_zone", as: String.self]) ?? .moscow, modules: row["modules"],
                contacts: row["contacts", as: JSON<[SchoolContact]>.self].value, isMunicipality: row["is_municipality"],
                municipalityID: row["municipality_id"], buildings: row["buildings", as: JSON<[SchoolBuilding]>?.self]?.value ?? [],
                closedOn: row["closed_on"], outsideGradebook: row["outside_gradebook", as: JSON<OutsideGradebook>?.self]?.value,
                isCaterer: row["is_caterer"], admissions: row["admissions", as: JSON<[CatererAdmission]>?.self]?.value ?? [],
                placements: dated ?? SchoolPlacement.undated(row["municipality_id", as: UUID?.self]))
            recalled.schools.note((record, try row["ended"]), for: id)
            recalled.zones[id] = record.zone
            return record
        }
    }

    private static func anySchool(_ id: UUID, in tx: borrowing Transaction) throws -> (record: SchoolRecord, hasEnded: Bool)? {
        let recalled = tx.memory(Recalled.self)
        if !recalled.schools.knows(id) { _ = try schools(where: "id = \(id)", recalled, in: tx) }
        return recalled.schools[id]
    }

    /// One school or municipality; also one that has ended.
    public static func school(_ id: UUID, in tx: borrowing Transaction) throws -> SchoolRecord? { try anySchool(id, in: tx)?.record }

    /// Returns these schools or municipalities, sorted by name; without ids, all current schools, and no municipality or caterer.
    public static func schools(_ ids: [UUID]? = nil, in tx: borrowing Transaction) throws -> [SchoolRecord] {
        guard let ids = ids?.withoutRepeats.sorted() else {
            return try schools(where: "not ended and not is_municipality and not is_caterer", tx.memory(Recalled.self), in: tx)
        }
        if ids.count > 1 { return try schools(where: "id = any(\(ids)) and not ended", tx.memory(Recalled.self), in: tx) }
        guard let only = ids.first, let school = try anySchool(only, in: tx), !school.hasEnded else { return [] }
        return [school.record]
    }

    /// Returns the name that a school had at a moment, for a document that was issued then.
    public static func name(ofSchool id: UUID, at moment: Date, in tx: borrowing Transaction) throws -> String? {
        let names = try tx.first(
            "select name, former_names from directory_school where id = \(id)", as: String.self, JSON<[FormerSchoolName]>?.self)
        return names?.1?.value.first { moment < $0.until }?.name ?? names?.0
    }

    /// Returns the schools that are not closed at a moment, sorted by name.
    public static func openSchools(at moment: Date, in tx: borrowing Transaction) throws -> [SchoolRecord] {
        try schools(in: tx).filter { !$0.isClosed(at: moment) }
    }

    /// Returns those of some pupils whose school, or last school, is closed at a moment.
    public static func pupilsOfClosedSchools(among pupils: [UUID], at moment: Date, in tx: borrowing Transaction) throws -> [UUID] {
        let closed: SQL = isClosed(school: "p.school_id", at: "\(moment)")
        return try tx.rows("select id from directory_pupil p where id = any(\(pupils)) and \(closed)", as: UUID.self)
    }

    /// Returns the SQL value of the day from which a school is closed; null while none is set.
    public static func closingDay(ofSchool school: SQL) -> SQL {
        "(select closing.closed_on from directory_school closing where closing.id = \(school))"
    }

    /// Returns the SQL condition that a school is closed at a moment.
    public static func isClosed(school: SQL, at moment: SQL = "now()") -> SQL {
        "(\(school) = any(array(select id from directory_school where closed_at <= \(moment))))"
    }

    /// The schools and organisations that lie in a municipality today, by name.
    public static func schools(ofMunicipality id: UUID, in tx: borrowing Transaction) throws -> [SchoolRecord] {
        try schools(where: "municipality_id = \(id) and not ended", tx.memory(Recalled.self), in: tx)
    }

    /// Returns the schools that have ever admitted a caterer, or will, by name. `SchoolRecord.admits` says on which days (CT-6).
    public static func schools(ofCaterer id: UUID, in tx: borrowing Transaction) throws -> [SchoolRecord] {
        let named: SQL = "jsonb_build_array(jsonb_build_object('catererID', \(id)::uuid))"
        return try schools(where: "admissions is not null and admissions @> \(named) and not ended", tx.memory(Recalled.self), in: tx)
    }

    /// Returns the SQL condition that a school has an admission of a caterer: a past, present or future one.
    public static func hasAdmitted(caterer: SQL, at school: SQL) -> SQL {
        """
        exists (
            select from directory_school admitting
            where admitting.id = \(school) and admitting.admissions @> jsonb_build_array(jsonb_build_object('catererID', \(caterer)))
            offset 0)
        """
    }

    /// The time zones in which there are schools.
    public static func zones(in tx: borrowing Transaction) throws -> [SchoolZone] {
        try tx.rows("select distinct time_zone from directory_school where not ended order by 1", as: String.self)
            .compactMap(SchoolZone.init)
    }

    /// Returns a school's time zone; Moscow's until the school's event has arrived.
    public static func zone(of school: UUID, in tx: borrowing Transaction) throws -> SchoolZone {
        let recalled = tx.memory(Recalled.self)
        if let known = recalled.zones[school] { return known }
        let name = try tx.first("select time_zone from directory_school where id = \(school)", as: String.self)
        let zone = name.flatMap(SchoolZone.init) ?? .moscow
        recalled.zones[school] = zone
        return zone
    }
}
