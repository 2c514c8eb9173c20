/// Stands in for the page of a long list until that is ready, and then gives way to it.
struct ProgressPage: Page {
    static let template: String = "lists/progress"
    /// The part of the page that is updated live.
    static let bar: String = "lists/progress-bar"

    let title: String
    let section: String = ""
    let address: String
    let words: String
    let rows: Int
    /// The rows that are done; nil before the first, when the bar shows only that work goes on.
    let done: Int?

    init(_ progress: WorkProgress.State, at address: String, for visit: Visit) {
        title = visit.tr("A long list is being processed")
        self.address = address
        rows = max(1, progress.rows)
        done = progress.done > 0 ? progress.done : nil
        if progress.isWaiting {
            words = visit.tr("The list is waiting for its turn.")
        } else if progress.done > 0 {
            words = visit.tr("Rows processed: %@ of %@.", progress.done, progress.rows)
        } else if progress.rows > 0 {
            words = visit.tr("The rows are being checked: %@ in all.", progress.rows)
        } else {
            words = visit.tr("The file is being read and checked.")
        }
    }
}
