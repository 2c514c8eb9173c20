import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// One of next year's classes with the newcomers whom it awaits, while the change of year is scheduled.
///
/// Their codes name no class until they come, for the class still belongs to this year's teacher.
struct ComingClass: Sendable {
    let id: UUID
    let schoolID: UUID
    let name: ClassName
    let newcomers: [UUID]
    let teachers: [UUID]

    /// Reads a class; it has no newcomers unless a change is scheduled. Nil where there is no such class.
    static func read(_ id: UUID, in tx: borrowing Transaction) throws -> ComingClass? {
        guard let record = try Directory.schoolClass(id, in: tx) else { return nil }
        return try all(at: record.schoolID, in: tx).first { $0.id == id }
            ?? ComingClass(id: id, schoolID: record.schoolID, name: record.name, newcomers: [], teachers: [])
    }

    /// Returns the classes of a school's scheduled change, by name.
    static func all(at school: UUID, in tx: borrowing Transaction) throws -> [ComingClass] {
        guard let year = try Directory.comingYear(at: school, in: tx) else { return [] }
        let awaited: [UUID] = try tx.rows(
            "select person_id from pupil where school_id = \(school) and class_id is null and not ended", as: UUID.self)
        return try Directory.classes(ofSchool: school, in: tx).map { record in
            ComingClass(
                id: record.id, schoolID: school, name: record.name,
                newcomers: awaited.filter { year.classID(of: $0) == record.id }, teachers: year.teachers(of: record.id))
        }.sorted { $0.name < $1.name }
    }

    /// The class of the path, for its school's curator and for whoever will lead it; nothing for anybody else.
    static let subject: RouteSubject = .resolved { visit, tx in
        guard let coming = try read(visit.uuid("class"), in: tx) else { return nil }
        let viewer: UUID = visit.viewer.personID
        let curated: [UUID] = try SchoolsOf.keeper(viewer, [.curator], in: tx)
        if curated.contains(coming.schoolID) { return .school(coming.schoolID) }
        // Until the day his roles may reach no further than another class.
        return coming.teachers.contains(viewer) ? .anySchool : nil
    }
}
