import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@Suite("What a transfer leaves with the former school", .serialized) struct FormerSchoolTests {
    @Test("AB-7, HW-6: the new school cannot delete the old one's release, or open what was handed in there") func transfer() async throws {
        try await RightsSchool.with { school in
            let boy = school.id("BOY")
            let task = UUID.v7()
            let releases = [UUID.v7(), UUID.v7()]
            let journal = school.portal.six.member("journal").database
            try await journal.transaction { tx in
                for (id, last) in zip(releases, [school.today - 1, school.today + 9]) {
                    try tx.execute(
                        """
                        insert into lesson_release (id, person_id, subject, from_on, until_on, given_by, given_at)
                        values (\(id), \(boy), 'Физкультура', \(school.today - 5), \(last), \(school.id("TEACHER")), now())
                        """)
                }
                try tx.execute(
                    """
                    insert into homework_task
                        (id, lesson_id, school_id, class_id, day, number, subject, body, is_for_all, set_by, set_by_name, set_at)
                    values (\(task), \(UUID.v7()), \(school.id("demo")), \(school.id("А")), \(school.today - 1), 1, 'Математика', '№ 1',
                        true, \(school.id("TEACHER")), '', now())
                    """)
            }
            let file = try await HandedInSample.store(for: task, of: boy, at: school.id("demo"), in: journal)
            try await school.transferBoy()

            for id in releases {
                try await school.send(as: "FAR", "/journal/classes/\(school.id("В").text)/releases/\(id.text)/end", ["mistake": "1"])
            }
            let lastDays = try await school.rows(at: "journal", "select until_on from lesson_release", as: Day.self)
            expectEqual(lastDays, [school.today - 1, school.today - 1])

            let work = "/journal/children/\(school.boy)/assignments/\(task.text)"
            _ = try await school.page(as: "FAR", "/journal/children/\(school.boy)/diary")
            for address in [work, "\(work)/files/\(file.text)"] {
                try await expectEqual(school.browser("FAR").get(address).status, .notFound)
                try await expect(school.page(as: "MOTHER", address).contains("Секретина"))
            }
        }
    }
}
