//! The first screen with many clusters: a row for each, which Enter opens.

use crossterm::event::KeyEvent;
use ratatui::buffer::Buffer;

use super::draw::{ClusterTableCells, ClustersView, Theme, draw_clusters};
use super::keys::{self, Action};
use super::session::{Effect, FullScreen};
use crate::collect::update::Update;
use crate::render::fleet::columns::ClusterListColumn;
use crate::render::fleet::row;
use crate::render::sentences;
use crate::report::fleet::{Fleet, FleetRow};

#[derive(Debug)]
pub struct ClusterList {
    fleet: Fleet,
    /// The texts in the table row of each cluster, in the order of [`ClusterListColumn::ALL`].
    cells: Vec<ClusterTableCells>,
    /// The indexes of the clusters, the worst first, each with whether it has a problem.
    order: Vec<(usize, bool)>,
    /// The cursor's position among the rows that pass the filter.
    cursor: usize,
    filter: String,
    is_filtering: bool,
    only_problems: bool,
    /// The action of the last key press, if it shows something until the next one: the help, or the notice that a cluster
    /// cannot be opened.
    last: Option<Action>,
    page: usize,
}

impl ClusterList {
    pub fn of(fleet: Fleet, only_problems: bool) -> Self {
        Self {
            cells: fleet.rows.iter().map(table_cells_of_cluster).collect(),
            order: index_and_has_problem_worst_first(&fleet),
            fleet,
            cursor: 0,
            filter: String::new(),
            is_filtering: false,
            only_problems,
            last: None,
            page: 1,
        }
    }

    /// Replaces the table row of the cluster at `index` with a newer one, or with the reason why it can no longer be
    /// checked.
    pub(crate) fn replace_cluster_row(&mut self, index: usize, row_or_error: Result<FleetRow, String>) {
        let cluster = &mut self.fleet.rows[index];
        match row_or_error {
            Ok(new) => *cluster = new,
            Err(why) => cluster.unjudged = Some(why),
        }
        self.cells[index] = table_cells_of_cluster(cluster);
        self.order = index_and_has_problem_worst_first(&self.fleet);
        // The cursor stays on the cluster that was open.
        let place = self
            .filter_cluster_indexes_and_clamp_cursor()
            .iter()
            .position(|it| *it == index);
        self.cursor = place.unwrap_or(self.cursor);
    }

    /// The indexes of the clusters that match the user's filter, the worst first. Also keeps the cursor within that list.
    fn filter_cluster_indexes_and_clamp_cursor(&mut self) -> Vec<usize> {
        let filter = self.filter.to_lowercase();
        let is_shown = |(index, is_problem): &&(usize, bool)| {
            let cluster = &self.fleet.rows[*index];
            let words = ClusterListColumn::ALL
                .iter()
                .zip(&self.cells[*index])
                .filter(|(column, _)| !column.is_count());
            let texts = || cluster.names.iter().chain(words.clone().map(|(_, cell)| cell));
            (*is_problem || !self.only_problems)
                && filter
                    .split_whitespace()
                    .all(|word| texts().any(|text| text.to_lowercase().contains(word)))
        };
        let shown: Vec<usize> = self.order.iter().filter(is_shown).map(|it| it.0).collect();
        self.cursor = self.cursor.min(shown.len().saturating_sub(1));
        shown
    }

    fn footer_text(&self, shown_cluster_count: usize) -> String {
        let shown_clusters = sentences::of(shown_cluster_count, self.cells.len(), "cluster");
        match self.last {
            Some(Action::Help) => "any key closes this help".to_owned(),
            Some(_) => "this cluster was not checked, so it has no pools to show".to_owned(),
            None if self.is_filtering => {
                format!("/{}_  ({shown_clusters}; Enter keeps, Esc clears)", self.filter)
            }
            None if self.only_problems || !self.filter.is_empty() => {
                format!("{shown_clusters} shown  Esc all  Enter open  q quit")
            }
            None => "? help  q quit  Enter open  / filter  p problems".to_owned(),
        }
    }
}

fn index_and_has_problem_worst_first(fleet: &Fleet) -> Vec<(usize, bool)> {
    let order = row::row_indexes_worst_first(fleet).into_iter();
    order
        .map(|at| (at, row::cluster_has_problem(&fleet.rows[at])))
        .collect()
}

fn table_cells_of_cluster(cluster: &FleetRow) -> ClusterTableCells {
    ClusterListColumn::ALL.map(|column| column.cell_text_or_dash(cluster))
}

impl<F> FullScreen<F> for ClusterList {
    fn handle_key_press(&mut self, key: KeyEvent) -> Effect {
        let (last, shown) = (self.last.take(), self.filter_cluster_indexes_and_clamp_cursor());
        match keys::action_of_key(key) {
            Some(Action::Interrupt) => return Effect::Interrupt,
            Some(Action::Suspend) => return Effect::Suspend,
            _ if last == Some(Action::Help) => {}
            _ if self.is_filtering
                && keys::try_edit_filter_with_key(&mut self.filter, &mut self.is_filtering, key) => {}
            Some(Action::Quit) => return Effect::Quit,
            Some(Action::Up) => self.cursor = self.cursor.saturating_sub(1),
            Some(Action::Down) => self.cursor += 1,
            Some(Action::PageUp) => self.cursor = self.cursor.saturating_sub(self.page),
            Some(Action::PageDown) => self.cursor += self.page,
            Some(Action::HalfUp) => self.cursor = self.cursor.saturating_sub(self.page.div_ceil(2)),
            Some(Action::HalfDown) => self.cursor += self.page.div_ceil(2),
            Some(Action::First) => self.cursor = 0,
            Some(Action::Last) => self.cursor = shown.len(),
            Some(Action::Filter) => self.is_filtering = true,
            Some(Action::Problems) => self.only_problems = !self.only_problems,
            Some(Action::Back) => (self.filter, self.only_problems) = (String::new(), false),
            Some(Action::Help) => self.last = Some(Action::Help),
            Some(Action::Open) => match shown.get(self.cursor) {
                Some(index) if self.fleet.rows[*index].unjudged.is_none() => return Effect::Open(*index),
                Some(_) => self.last = Some(Action::Open),
                None => {}
            },
            _ => {}
        }
        Effect::None
    }

    fn receive_cluster_update(&mut self, _: Update<F>) {}

    fn render(&mut self, theme: &Theme, buffer: &mut Buffer) {
        self.page = usize::from(buffer.area.height).saturating_sub(9).max(1);
        let shown = self.filter_cluster_indexes_and_clamp_cursor();
        let view = ClustersView {
            fleet: &self.fleet,
            cells: &self.cells,
            shown: &shown,
            cursor: self.cursor,
            foot: self.footer_text(shown.len()),
            shows_help: self.last == Some(Action::Help),
        };
        draw_clusters(&view, theme, buffer);
    }
}
