import Directory
import Messaging
import Postgres
import Web

/// Where a school offers courses and reads who has signed up, and where pupils choose them.
package enum CourseRoutes {
    package static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let offering = OfferCourses(database: database, outbox: outbox)
        let new = "/journal/schools/{school}/course-offers"
        let school = RouteSubject.school(parameter: "school")
        book.page("/journal/course-offers", .seeGroups, about: .anySchool) { try await OffersPage(for: $0, database) }
        book.page(new, .manageGroups, about: school) { try await NewOfferPage(for: $0, database) }
        book.form(
            new, .manageGroups, about: school, inputs: OfferForm.inputs.ofNewCourse,
            again: { try await NewOfferPage(for: $0, database, errors: $1) }
        ) {
            try await offering.make($0)
        }
        let one = "/journal/course-offers/{offer}"
        book.page(one, .seeGroups, about: CourseOffer.readable, inputs: Input.saved) { try await OfferPage(for: $0, database) }
        book.form(
            one, .manageGroups, about: CourseOffer.changeable, inputs: OfferForm.inputs.changeable.conditional,
            again: { try await OfferPage(for: $0, database, errors: $1) }
        ) {
            try await offering.change($0)
        }
        book.post("\(one)/withdrawal", .manageGroups, about: CourseOffer.changeable) { try await offering.withdraw($0) }

        let choosing = ChooseCourse(database: database, outbox: outbox)
        let course = "/journal/courses/{offer}"
        book.page("/journal/courses", .chooseCourses, about: .oneself, inputs: Input.saved) { try await CoursesPage(for: $0, database) }
        book.page(course, .chooseCourses, about: .oneself) { try await CoursePage(for: $0, database) }
        book.form(
            course, .chooseCourses, about: .oneself, inputs: ChooseCourse.inputs,
            again: { try await CoursePage(for: $0, database, errors: $1) }
        ) {
            try await choosing.choose($0)
        }
        book.post("\(course)/answer", .chooseCourses, about: .oneself, inputs: ChooseCourse.takesPlace) { try await choosing.answer($0) }
        book.post("\(course)/withdrawal", .chooseCourses, about: .oneself) { try await choosing.withdraw($0) }
    }
}
