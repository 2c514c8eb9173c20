import Events
import Foundation
import Postgres

/// Reads a school's buildings with their classes.
enum SchoolBuildings {
    /// The name of a main building that the school has not named.
    static let mainName: String = "Основное здание"

    /// In SQL: the buildings of the row `school` as a JSON list of `SchoolBuilding`, with the main one first.
    ///
    /// A closed class stays listed, because its past days were spent there.
    static let ofSchool: SQL = """
        (jsonb_build_array(jsonb_build_object(
            'id', school.id, 'name', coalesce((select name from building where id = school.id), \(mainName)::text),
            'classIDs', '[]'::jsonb))
        || coalesce((
            select jsonb_agg(jsonb_build_object('id', b.id, 'name', b.name, 'classIDs', to_jsonb(array(
                select c.id from class c where c.school_id = b.school_id and c.building_id = b.id order by c.id))) order by b.id)
            from building b where b.school_id = school.id and b.id <> school.id and not b.ended), '[]'))
        """

    /// Returns a school's buildings, with the main one first; empty for an unknown school.
    static func of(_ school: UUID, in tx: borrowing Transaction) throws -> [SchoolBuilding] {
        try tx.first("select \(ofSchool) from school where id = \(school)", as: JSON<[SchoolBuilding]>.self)?.value ?? []
    }

    /// Returns the SQL value of the building in which a newly opened class begins.
    ///
    /// Where the grade below is divided among buildings, or the grade is new, the class stays with its letter.
    /// Otherwise it joins its own grade, if that is all in one building.
    static func ofNewClass(grade: Int, letter: String, at school: UUID) -> SQL {
        """
        (select case
            when count(*) filter (where grade = \(grade)) = 0
                or count(distinct coalesce(building_id, school_id)) filter (where grade <> \(grade)) > 1
                then (array_agg(building_id) filter (where grade <> \(grade) and letter = \(letter)))[1]
            when count(distinct coalesce(building_id, school_id)) filter (where grade = \(grade)) = 1
                then (array_agg(building_id) filter (where grade = \(grade)))[1]
            end
        from class where school_id = \(school) and grade in (\(grade), \(grade - 1)) and not ended)
        """
    }

    /// Raises the versions of the schools whose list of buildings names one of these classes, and returns those schools.
    static func touch(by classes: Set<UUID>, in tx: borrowing Transaction) throws -> [UUID] {
        guard !classes.isEmpty else { return [] }
        return try tx.rows(
            """
            update school set version = version + 1
            where id in (select school_id from class where id = any(\(Array(classes))) and building_id is not null)
            returning id
            """, as: UUID.self)
    }
}
