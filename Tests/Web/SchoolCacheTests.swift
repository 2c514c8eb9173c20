import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Directory
@testable import Web

@Suite("The remembered schools of a reader", .database(.messaging, DirectoryParts.migrations)) struct SchoolCacheTests {
    @Test("BS-1: the school of a child who was just added is known at once, with where it keeps its marks") func addedChild() async throws {
        let database: Database = TestDatabase.current.database
        let children: [UUID] = [.v7(), .v7()]
        try await database.transaction { tx in
            for (index, child) in children.enumerated() {
                let (school, schoolClass) = (UUID.v7(), UUID.v7())
                let place: SchoolChanged = SchoolChanged(
                    schoolID: school, version: 1, name: "Школа \(index)", timeZone: "Europe/Moscow",
                    modules: index == 0 ? [] : [SchoolRecord.withoutGradebook], contacts: [])
                let pupil: PupilChanged = PupilChanged(
                    personID: child, version: 1, schoolID: school, classID: schoolClass, accountNumber: "000000000\(index)",
                    pupilCode: "I\(index)", rosterNumber: nil, ended: false)
                let person: PersonChanged = PersonChanged(
                    personID: child, version: 1, name: PersonName(surname: "Ким", given: "Маша"), gender: .female, accent: .sea,
                    isPupil: true)
                try Directory.apply([Told(place)], in: tx)
                try Directory.apply([Told(ClassChanged(classID: schoolClass, schoolID: school, version: 1, grade: 7, letter: "Б"))], in: tx)
                try Directory.apply([Told(pupil)], in: tx)
                try Directory.apply([Told(person)], in: tx)
            }
        }
        let (cache, mother, now) = (SchoolCache(), UUID.v7(), Date())
        for count in 1...2 {
            let viewer: Viewer = Viewer(
                personID: mother, sessionID: .v7(), rightsNumber: Int64(count), name: "Ким Вера",
                children: children.prefix(count).map { ChildClaim(id: $0, name: "Маша", accent: .sea) })
            try await expectEqual(database.read { try cache.schools(of: viewer, at: now, in: $0) }.count, count)
        }
        expectEqual(cache.ties(of: mother)?.childrenWithoutMarks, [children[1]])
    }
}
