import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@Suite("The order of children", .database(.messaging, DirectoryParts.migrations)) struct OrderTests {
    @Test("a family's children stand on every page as its token names them", arguments: Seeds.of(0..<4)) func order(seed: Int) async throws
    {
        let database = TestDatabase.current.database
        var dice = SeededGenerator(seed: seed)
        let mother = UUID.v7()
        let school = UUID.v7()
        let children = (0..<4).map { _ in UUID.v7() }
        let named = children.shuffled(using: &dice)
        let viewer = Viewer(
            personID: mother, sessionID: .v7(), rightsNumber: 1, name: "Ольга",
            children: named.map { ChildClaim(id: $0, name: "x", accent: .sea) })
        let found = try await database.transaction { tx in
            for (index, child) in children.enumerated() {
                try Directory.apply(
                    [
                        Told(
                            PupilChanged(
                                personID: child, version: 1, schoolID: school, classID: nil, accountNumber: "000000000\(index)",
                                pupilCode: "I\(index)", rosterNumber: nil, ended: false))
                    ], in: tx)
            }
            let grants = children.map { Guardianship(childID: $0, topics: Topic.allCases, isPrimary: true, until: nil) }
            try Directory.apply([Told(RightsChanged(personID: mother, version: 1, roles: [], children: grants))], in: tx)
            return try Directory.children(of: viewer, .seeDiary, at: Date(), in: tx).map(\.id)
        }
        expectEqual(found, named)
    }
}
